/** Replaces iconv-lite's large tables of the encodings that chardet detects with the browser's own. */

const createCodec = (/** @type {string} */ label) =>
  class {
    decoder = class {
      native = new TextDecoder(label);
      write = (/** @type {Uint8Array} */ bytes) => this.native.decode(bytes, { stream: true });
      end = () => this.native.decode();
    };
  };

export const big5 = createCodec("big5");
export const eucjp = createCodec("euc-jp");
export const euckr = createCodec("euc-kr");
export const gb18030 = createCodec("gb18030");
export const shiftjis = createCodec("shift_jis");
export const iso88592 = createCodec("iso-8859-2");
export const iso88595 = createCodec("iso-8859-5");
export const iso88596 = createCodec("iso-8859-6");
export const iso88597 = createCodec("iso-8859-7");
export const iso88598 = createCodec("iso-8859-8");
export const iso88599 = createCodec("iso-8859-9");
export const koi8r = createCodec("koi8-r");
export const windows874 = createCodec("windows-874");
export const windows1250 = createCodec("windows-1250");
export const windows1251 = createCodec("windows-1251");
export const windows1252 = createCodec("windows-1252");
export const windows1253 = createCodec("windows-1253");
export const windows1254 = createCodec("windows-1254");
export const windows1255 = createCodec("windows-1255");
export const windows1256 = createCodec("windows-1256");
export const windows1257 = createCodec("windows-1257");
export const windows1258 = createCodec("windows-1258");
export const iso88591 = createCodec("iso-8859-1");
