//! Checksums: short numbers computed from the data. A checksum shows that the data has changed, but not which bits have
//! changed.

use hmac::{Hmac, KeyInit, Mac};
use md5::{Digest, Md5};
use sha2::Sha256;

/// Returns the Internet checksum (RFC 1071), the inverted ones' complement sum of 16-bit words. It does not depend on
/// the order of the words.
pub fn internet_checksum(bytes: &[u8]) -> u16 {
    let word = |pair: &[u8]| u32::from(pair[0]) << 8 | u32::from(pair.get(1).copied().unwrap_or(0));
    let mut sum: u32 = bytes.chunks(2).map(word).sum();
    while sum > 0xffff {
        sum = (sum & 0xffff) + (sum >> 16);
    }
    !(sum as u16)
}

/// Returns the CRC-32 (IEEE 802.3), the remainder of a polynomial division over GF(2).
pub fn crc32(bytes: &[u8]) -> u32 {
    /// The generator polynomial in reflected bit order.
    const POLYNOMIAL: u32 = 0xedb8_8320;
    let remainder = bytes.iter().fold(u32::MAX, |remainder, &byte| {
        (0..8).fold(remainder ^ u32::from(byte), |remainder, _| {
            remainder >> 1 ^ if remainder & 1 == 1 { POLYNOMIAL } else { 0 }
        })
    });
    !remainder
}

/// Returns the MD5 digest. It has no key, so an attacker who changes the data can recompute it.
pub fn md5(bytes: &[u8]) -> [u8; 16] {
    Md5::digest(bytes).into()
}

/// Returns the HMAC-SHA-256 (RFC 2104), truncated to 16 bytes.
pub fn truncated_hmac(bytes: &[u8], key: &[u8]) -> [u8; 16] {
    let mut mac = Hmac::<Sha256>::new_from_slice(key).expect("a key may have any length");
    mac.update(bytes);
    let whole = mac.finalize().into_bytes();
    std::array::from_fn(|index| whole[index])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checksums_match_published_test_vectors() {
        assert_eq!(crc32(b"123456789"), 0xcbf4_3926);
        // RFC 1071, section 3: the sum is ddf2.
        assert_eq!(internet_checksum(&[0x00, 0x01, 0xf2, 0x03, 0xf4, 0xf5, 0xf6, 0xf7]), !0xddf2);
    }

    #[test]
    fn crc32_agrees_with_a_library() {
        for length in 0..64_u8 {
            let bytes: Vec<u8> = (0..length).map(|byte| byte.wrapping_mul(37) ^ length).collect();
            assert_eq!(crc32(&bytes), crc32fast::hash(&bytes));
        }
    }

    #[test]
    fn the_internet_checksum_misses_swapped_words() {
        assert_eq!(internet_checksum(&[1, 2, 3, 4]), internet_checksum(&[3, 4, 1, 2]));
        assert_ne!(crc32(&[1, 2, 3, 4]), crc32(&[3, 4, 1, 2]));
    }
}
