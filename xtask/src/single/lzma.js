// Unpacks LZMA without a header, with lc 3, lp 0 and pb 0.

/**
 * Gives a function that goes on unpacking until the output, of `size` bytes in all, is filled up to a position.
 * @param {Uint8Array} src @param {number} size
 */
export const unpacker = (src, size) => {
  const out = new Uint8Array(size);
  /** @param {number} n */
  const odds = (n) => new Uint16Array(n).fill(1024);
  const lengths = () => [odds(2), odds(8), odds(8), odds(256)];
  const literal = odds(0x300 << 3), isMatch = odds(12), isRep = odds(12), isRep0Long = odds(12);
  const isRep0 = odds(12), isRep1 = odds(12), isRep2 = odds(12);
  const slots = [odds(64), odds(64), odds(64), odds(64)], special = odds(128), align = odds(16);
  const matchLength = lengths(), repLength = lengths();
  let from = 5, range = 0xffffffff, code = 0, at = 0, state = 0, rep0 = 0, rep1 = 0, rep2 = 0, rep3 = 0;
  for (let i = 1; i < 5; i++) code = code * 256 + src[i];
  const more = () => {
    if (range < 0x1000000) {
      range *= 256;
      code = code * 256 + (src[from++] | 0);
    }
  };
  /** @param {Uint16Array} p @param {number} i */
  const bit = (p, i) => {
    const bound = (range >>> 11) * p[i];
    let one = 0;
    if (code < bound) {
      range = bound;
      p[i] += (2048 - p[i]) >>> 5;
    } else {
      range -= bound;
      code -= bound;
      p[i] -= p[i] >>> 5;
      one = 1;
    }
    more();
    return one;
  };
  /** @param {Uint16Array} p @param {number} bits */
  const tree = (p, bits) => {
    let m = 1;
    for (let i = 0; i < bits; i++) m = m << 1 | bit(p, m);
    return m - (1 << bits);
  };
  /** @param {Uint16Array} p @param {number} offset @param {number} bits */
  const reverse = (p, offset, bits) => {
    let m = 1, sum = 0;
    for (let i = 0; i < bits; i++) {
      const one = bit(p, offset + m);
      m = m << 1 | one;
      sum |= one << i;
    }
    return sum;
  };
  /** @param {number} bits */
  const direct = (bits) => {
    let sum = 0;
    for (; bits > 0; bits--) {
      range = range >>> 1;
      const one = code >= range;
      if (one) code -= range;
      sum = sum * 2 + Number(one);
      more();
    }
    return sum;
  };
  /** @param {Uint16Array[]} odds */
  const length = ([choice, low, middle, high]) => {
    if (!bit(choice, 0)) return tree(low, 3);
    return bit(choice, 1) ? 16 + tree(high, 8) : 8 + tree(middle, 3);
  };
  // Unpacks one byte, or one repetition of earlier bytes.
  const step = () => {
    if (!bit(isMatch, state)) {
      const base = 0x300 * ((at ? out[at - 1] : 0) >>> 5);
      let m = 1;
      if (state > 6) {
        let match = out[at - rep0 - 1];
        while (m < 256) {
          const other = match >>> 7 & 1;
          match <<= 1;
          const one = bit(literal, base + ((1 + other) << 8) + m);
          m = m << 1 | one;
          if (other !== one) break;
        }
      }
      while (m < 256) m = m << 1 | bit(literal, base + m);
      out[at++] = m;
      state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
      return;
    }
    let count;
    if (bit(isRep, state)) {
      if (!bit(isRep0, state)) {
        if (!bit(isRep0Long, state)) {
          state = state < 7 ? 9 : 11;
          out[at] = out[at - rep0 - 1];
          at++;
          return;
        }
      } else {
        let far = rep1;
        if (bit(isRep1, state)) {
          far = rep2;
          if (bit(isRep2, state)) {
            far = rep3;
            rep3 = rep2;
          }
          rep2 = rep1;
        }
        rep1 = rep0;
        rep0 = far;
      }
      count = length(repLength);
      state = state < 7 ? 8 : 11;
    } else {
      rep3 = rep2;
      rep2 = rep1;
      rep1 = rep0;
      count = length(matchLength);
      state = state < 7 ? 7 : 10;
      const slot = tree(slots[Math.min(count, 3)], 6);
      rep0 = slot;
      if (slot > 3) {
        const bits = (slot >> 1) - 1;
        rep0 = (2 | slot & 1) << bits;
        if (slot < 14) rep0 += reverse(special, rep0 - slot, bits);
        else rep0 += direct(bits - 4) * 16 + reverse(align, 0, 4);
      }
    }
    for (count += 2; count > 0; count--, at++) out[at] = out[at - rep0 - 1];
  };
  /** @param {number} end */
  return (end) => {
    while (at < end) step();
    return out;
  };
};
