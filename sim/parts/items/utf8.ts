/**
 * UTF-8 encoding (RFC 3629) into plain arrays. A lone surrogate is encoded as the three bytes of
 * its code unit. That is the same length as the replacement character that other encoders use, but
 * it keeps different strings distinct.
 */

export function encodeUtf8(text: string): number[] {
  const bytes: number[] = [];
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) bytes.push(unit);
    else if (unit < 0x800) bytes.push(0xc0 | (unit >> 6), 0x80 | (unit & 63));
    else if (isSurrogatePair(text, index)) {
      const point = text.codePointAt(index)!;
      bytes.push(0xf0 | (point >> 18), 0x80 | ((point >> 12) & 63));
      bytes.push(0x80 | ((point >> 6) & 63), 0x80 | (point & 63));
      index += 1;
    } else bytes.push(0xe0 | (unit >> 12), 0x80 | ((unit >> 6) & 63), 0x80 | (unit & 63));
  }
  return bytes;
}

export function utf8Length(text: string): number {
  let bytes = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit >= 0x80) bytes += unit < 0x800 ? 1 : 2;
    // A surrogate pair takes four bytes. The two extra bytes were added for its first unit, so skip
    // the second.
    if (unit >= 0xd800 && isSurrogatePair(text, index)) index += 1;
  }
  return bytes;
}

const isSurrogatePair = (text: string, index: number): boolean =>
  (text.charCodeAt(index) & 0xfc00) === 0xd800 && (text.charCodeAt(index + 1) & 0xfc00) === 0xdc00;
