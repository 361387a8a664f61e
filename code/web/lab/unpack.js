// @ts-check
// Unpacks the modules of the labs. They are packed as LZMA. Browsers could unpack gzip themselves, but it finds repetitions
// only within 32 kB, and the modules would be a third larger.

/**
 * Returns the WebAssembly of a module. The functions of this file are also the source of a worker, so they use no others.
 * @param {[string, Piece][]} pieces the parts that the module needs, then the module
 */
function labModule(pieces) {
    /** @type {Record<string, Uint8Array>} */
    const unpacked = {};
    for (const [name, { needs, packed }] of pieces) {
        const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
        unpacked[name] = labUnpack(bytes, needs.map(([part]) => unpacked[part]));
    }
    return labLink(unpacked[pieces[pieces.length - 1][0]]);
}

/**
 * Puts the relocations and the lengths of the functions back into the code. It undoes `unlinked` in the tool's `labs/pack.rs`.
 * @param {Uint8Array} bytes
 */
function labLink(bytes) {
    const [MARK, CALL, END] = [0xe7, 0x10, 0x0b];
    const head = new DataView(bytes.buffer, bytes.byteOffset);
    const end = 16 + head.getUint32(4);
    /** The position in each list, by the width of its entries. */
    const next = [0, end, end + head.getUint32(8), end + head.getUint32(8) + head.getUint32(12)];
    // A mark and its entry grow to at most twice their length.
    const wasm = new Uint8Array(2 * bytes.length);
    let [start, to] = [head.getUint32(0), 0];
    for (let from = 16, last = 0; from < end; last = bytes[from++]) {
        const width = bytes[from] !== MARK ? 0 : last === END ? 1 : last === CALL ? 2 : 3;
        let entry = 0;
        for (let i = 0; i < width; i += 1) entry = (entry << 8) | bytes[next[width]++];
        if (entry === 0) {
            wasm[to++] = bytes[from];
        } else if (width > 1) {
            for (let shift = 0; shift < 28; shift += 7) wasm[to++] = 0x80 | (entry >> shift);
            wasm[to++] = 0;
        } else {
            const length = [];
            for (let rest = to - start; rest > 0; rest >>= 7) length.push(rest < 0x80 ? rest : 0x80 | rest);
            wasm.copyWithin(start + length.length, start, to).set(length, start);
            start = to += length.length;
        }
    }
    return wasm.slice(0, to);
}

/**
 * Unpacks an LZMA stream (lc=3, lp=0, pb=0) that follows its unpacked size.
 * @param {Uint8Array<ArrayBuffer>} packed
 * @param {Uint8Array[]} dictionary the bytes that count as unpacked before it
 */
function labUnpack(packed, dictionary) {
    // Offsets of the probabilities for each decision: whether bytes are copied, from which distance and how many, and the value
    // of a new byte.
    const [COPY, KNOWN, SECOND, THIRD, FOURTH, LONG] = [0, 12, 24, 36, 48, 60];
    const [LENGTH, KNOWN_LENGTH, SLOT, DISTANCE, LOW, BYTE] = [72, 346, 620, 876, 1004, 1020];
    /** The probability that each decision is 0, in units of 1/2048, adapted to the data so far. */
    const chances = new Uint16Array(BYTE + 8 * 768).fill(1024);
    const head = new DataView(packed.buffer, packed.byteOffset);
    const bytes = new Uint8Array(dictionary.reduce((size, part) => size + part.length, head.getUint32(0)));
    const start = dictionary.reduce((to, part) => (bytes.set(part, to), to + part.length), 0);
    let [next, range, code] = [9, 0xffffffff, head.getUint32(5)];

    const widen = () => {
        if (range >= 0x1000000) return;
        range = (range << 8) >>> 0;
        code = ((code << 8) | packed[next++]) >>> 0;
    };
    const decide = (/** @type {number} */ place) => {
        const chance = chances[place];
        const zero = (range >>> 11) * chance;
        const is = code < zero ? 0 : 1;
        chances[place] = is ? chance - (chance >> 5) : chance + ((2048 - chance) >> 5);
        range = is ? range - zero : zero;
        code -= is * zero;
        widen();
        return is;
    };
    /** Decodes a number of `bits` bits, highest bit first. @param {number} place @param {number} bits */
    const number = (place, bits) => {
        let tree = 1;
        while (tree < 1 << bits) tree = (tree << 1) | decide(place + tree);
        return tree - (1 << bits);
    };
    /** Decodes a number of `bits` bits, lowest bit first. @param {number} place @param {number} bits */
    const reversed = (place, bits) => {
        let [tree, value] = [1, 0];
        for (let i = 0; i < bits; i += 1) {
            const bit = decide(place + tree);
            tree = (tree << 1) | bit;
            value |= bit << i;
        }
        return value;
    };
    const length = (/** @type {number} */ place) => {
        if (!decide(place)) return 2 + number(place + 2, 3);
        return decide(place + 1) ? 18 + number(place + 18, 8) : 10 + number(place + 10, 3);
    };
    /** Decodes the distance for a copy of `count` bytes. @param {number} count */
    const distance = (count) => {
        const slot = number(SLOT + 64 * Math.min(count - 2, 3), 6);
        if (slot < 4) return slot;
        const bits = (slot >> 1) - 1;
        const start = (2 | (slot & 1)) << bits;
        if (slot < 14) return start + reversed(DISTANCE + start - slot, bits);
        let even = 0;
        for (let i = 4; i < bits; i += 1) {
            range >>>= 1;
            const bit = code >= range ? 1 : 0;
            code -= bit * range;
            even = (even << 1) | bit;
            widen();
        }
        return start + (even << 4) + reversed(LOW, 4);
    };

    // The state after the last steps, and the last four distances.
    let [state, a, b, c, d] = [0, 0, 0, 0, 0];
    for (let to = start; to < bytes.length; ) {
        if (!decide(COPY + state)) {
            const place = BYTE + 768 * ((bytes[to - 1] ?? 0) >> 5);
            let byte = 1;
            // After a copy, the new byte differs from the next byte of the source, but may share its leading bits.
            for (let other = bytes[to - a - 1] << 1; state > 6 && byte < 256; other <<= 1) {
                const bit = decide(place + 256 + (other & 256) + byte);
                byte = (byte << 1) | bit;
                if (bit !== (other >> 8 & 1)) break;
            }
            while (byte < 256) byte = (byte << 1) | decide(place + byte);
            bytes[to++] = byte;
            state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
            continue;
        }
        let count = 1;
        const isKnown = decide(KNOWN + state);
        const isLast = isKnown && !decide(SECOND + state);
        if (isLast && !decide(LONG + state)) {
            state = state < 7 ? 9 : 11;
        } else if (isKnown) {
            if (!isLast) [a, b, c, d] = !decide(THIRD + state) ? [b, a, c, d] : !decide(FOURTH + state) ? [c, a, b, d] : [d, a, b, c];
            count = length(KNOWN_LENGTH);
            state = state < 7 ? 8 : 11;
        } else {
            count = length(LENGTH);
            [a, b, c, d] = [distance(count), a, b, c];
            state = state < 7 ? 7 : 10;
        }
        for (; count > 0; count -= 1, to += 1) bytes[to] = bytes[to - a - 1];
    }
    return bytes.subarray(start);
}
