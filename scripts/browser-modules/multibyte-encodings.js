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
