from binascii import crc32, hexlify, unhexlify
