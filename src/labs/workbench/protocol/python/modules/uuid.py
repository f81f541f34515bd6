class UUID:
    def __init__(self, digits):
        self.hex = digits.replace("-", "")
        self.int = int(self.hex, 16)

    def __str__(self):
        return "-".join([self.hex[:8], self.hex[8:12], self.hex[12:16], self.hex[16:20], self.hex[20:]])

    def __repr__(self):
        return f"UUID('{self}')"

    def __eq__(self, other):
        return isinstance(other, UUID) and self.hex == other.hex

    def __hash__(self):
        return hash(self.hex)


def uuid4():
    digits = "".join([f"{int(float(__ask('r')) * 2 ** 32):08x}" for _ in range(4)])
    return UUID(f"{digits[:12]}4{digits[13:16]}a{digits[17:]}")
