# The state of the generator after seed(). Without one, numbers come from the seed of the run.
_state = [None]


def random():
    if _state[0] is None:
        return __native_float(__ask("r"))
    _state[0] = (_state[0] * 6364136223846793005 + 1442695040888963407) % 2 ** 64
    mixed = (_state[0] ^ _state[0] >> 32) * 0xD6E8FEB86659FD93 % 2 ** 64
    return (mixed >> 11) / 2 ** 53


def seed(a=None):
    _state[0] = None if a is None else hash(a)


def uniform(a, b):
    return a + (b - a) * random()


def _whole(number, name):
    if number != int(number):
        raise ValueError(f"non-integer {name} for randrange()")
    return int(number)


def randint(a, b):
    a = _whole(a, "arg 1")
    b = _whole(b, "stop")
    if b < a:
        raise ValueError(f"empty range for randint({a}, {b})")
    return a + int(random() * (b - a + 1))


def randrange(*bounds):
    numbers = range(*[_whole(bound, name) for bound, name in zip(bounds, ["arg 1", "stop", "step"])])
    if len(numbers) == 0:
        raise ValueError("empty range for randrange()")
    return choice(numbers)


def getrandbits(k):
    bits = 0
    for _ in range(0, k, 32):
        bits = bits << 32 | int(random() * 2 ** 32)
    return bits >> -k % 32


def choice(seq):
    if len(seq) == 0:
        raise IndexError("Cannot choose from an empty sequence")
    return seq[int(random() * len(seq))]


def shuffle(x):
    for index in range(len(x) - 1, 0, -1):
        other = int(random() * (index + 1))
        x[index], x[other] = x[other], x[index]


def sample(population, k):
    if isinstance(population, (set, frozenset, dict)):
        raise TypeError("Population must be a sequence.  For dicts or sets, use sorted(d).")
    size = len(population)
    if not 0 <= k <= size:
        raise ValueError("Sample larger than population or is negative")
    moved = {}
    taken = []
    for index in range(k):
        other = randint(index, size - 1)
        taken.append(population[moved.get(other, other)])
        moved[other] = moved.get(index, index)
    return taken


def choices(population, weights=None, cum_weights=None, k=1):
    if weights is None and cum_weights is None:
        return [choice(population) for _ in range(k)]
    limits = cum_weights or list(__itertools__accumulate(weights))
    if len(limits) != len(population):
        raise ValueError("The number of weights does not match the population")
    return [population[__bisect__bisect_right(limits, random() * limits[-1], 0, len(limits) - 1)] for _ in range(k)]


def expovariate(lambd=1.0):
    return -__math("log", 1 - random()) / lambd


def gauss(mu=0.0, sigma=1.0):
    return mu + sigma * (2 * expovariate()) ** 0.5 * __math("cos", 6.283185307179586 * random())


def lognormvariate(mu, sigma):
    return __math("exp", gauss(mu, sigma))


def paretovariate(alpha):
    return (1 - random()) ** (-1.0 / alpha)


def weibullvariate(alpha, beta):
    return alpha * expovariate() ** (1.0 / beta)


def triangular(low=0.0, high=1.0, mode=None):
    peak = 0.5 if mode is None else (mode - low) / (high - low)
    drawn = random()
    if drawn > peak:
        return high + (low - high) * ((1 - drawn) * (1 - peak)) ** 0.5
    return low + (high - low) * (drawn * peak) ** 0.5


def gammavariate(alpha, beta):
    if alpha < 1:
        return gammavariate(alpha + 1, beta) * random() ** (1.0 / alpha)
    # The method of Marsaglia and Tsang (2000).
    d = alpha - 1 / 3
    while True:
        x = gauss()
        v = (1 + x / (9 * d) ** 0.5) ** 3
        if v > 0 and -expovariate() < x * x / 2 + d - d * v + d * __math("log", v):
            return d * v * beta


def betavariate(alpha, beta):
    x = gammavariate(alpha, 1)
    return x / (x + gammavariate(beta, 1))


def randbytes(n):
    return b"".join([b"".fromhex(f"{getrandbits(8):02x}") for _ in range(n)])


normalvariate = gauss


class Random:
    def __init__(self, x=None):
        self.state = None if x is None else hash(x)
        functions = {
            "random": random, "seed": seed, "uniform": uniform, "randint": randint, "randrange": randrange,
            "getrandbits": getrandbits, "choice": choice, "choices": choices, "shuffle": shuffle, "sample": sample,
            "expovariate": expovariate, "gauss": gauss, "normalvariate": gauss, "triangular": triangular,
        }
        for name, function in functions.items():
            setattr(self, name, self.with_own_state(function))

    def with_own_state(self, function):
        def draw(*args, **kwargs):
            shared = _state[0]
            _state[0] = self.state
            try:
                return function(*args, **kwargs)
            finally:
                self.state = _state[0]
                _state[0] = shared

        return draw


SystemRandom = Random
