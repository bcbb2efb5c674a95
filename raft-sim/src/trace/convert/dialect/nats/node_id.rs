//! The node id of a NATS server: the first 8 bytes of the SHA-256 of its name, each as a digit of base 62.

const DIGITS: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

pub(in crate::trace::convert::dialect) fn node_id(name: &str) -> String {
    let bytes = sha_256(name.as_bytes()).into_iter().flat_map(u32::to_be_bytes);
    bytes.take(8).map(|byte| char::from(DIGITS[usize::from(byte) % DIGITS.len()])).collect()
}

/// The first 32 bits of the fractions of the square or cube roots of the first primes (FIPS 180-4, 4.2.2 and 5.3.3).
const fn root_fractions<const COUNT: usize>(degree: u32) -> [u32; COUNT] {
    let (mut fractions, mut count, mut number) = ([0; COUNT], 0, 2_u128);
    while count < COUNT {
        let mut divisor = 2;
        while number % divisor != 0 {
            divisor += 1;
        }
        if divisor == number {
            let (mut root, mut bit) = (0_u128, 1_u128 << 36);
            while bit > 0 {
                if (root | bit).pow(degree) <= number << (32 * degree) {
                    root |= bit;
                }
                bit >>= 1;
            }
            fractions[count] = root as u32;
            count += 1;
        }
        number += 1;
    }
    fractions
}

const INITIAL_STATE: [u32; 8] = root_fractions(2);
const ROUND_CONSTANTS: [u32; 64] = root_fractions(3);

fn sha_256(message: &[u8]) -> [u32; 8] {
    let mut padded = [message, &[0x80]].concat();
    padded.resize((padded.len() + 8).next_multiple_of(64) - 8, 0);
    padded.extend((message.len() as u64 * 8).to_be_bytes());
    padded.chunks(64).fold(INITIAL_STATE, compress)
}

fn compress(state: [u32; 8], block: &[u8]) -> [u32; 8] {
    let sum = |parts: &[u32]| parts.iter().fold(0_u32, |sum, &part| sum.wrapping_add(part));
    let mix = |word: u32, first: u32, second: u32| word.rotate_right(first) ^ word.rotate_right(second);
    let mut words: Vec<u32> = block.chunks(4).map(|b| u32::from_be_bytes([b[0], b[1], b[2], b[3]])).collect();
    for at in 16..64 {
        let (early, late) = (words[at - 15], words[at - 2]);
        let mixed = [mix(early, 7, 18) ^ (early >> 3), mix(late, 17, 19) ^ (late >> 10)];
        words.push(sum(&[words[at - 16], words[at - 7], mixed[0], mixed[1]]));
    }
    let round = |[a, b, c, d, e, f, g, h]: [u32; 8], (word, constant): (u32, u32)| {
        let first = sum(&[h, mix(e, 6, 11) ^ e.rotate_right(25), (e & f) ^ (!e & g), constant, word]);
        let second = sum(&[mix(a, 2, 13) ^ a.rotate_right(22), (a & b) ^ (a & c) ^ (b & c)]);
        [sum(&[first, second]), a, b, c, sum(&[d, first]), e, f, g]
    };
    let result = words.into_iter().zip(ROUND_CONSTANTS).fold(state, round);
    std::array::from_fn(|at| state[at].wrapping_add(result[at]))
}
