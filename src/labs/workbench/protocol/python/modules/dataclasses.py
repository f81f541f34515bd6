MISSING = object()


class FrozenInstanceError(AttributeError):
    pass


class Field:
    def __init__(self, default=MISSING, default_factory=MISSING, **options):
        self.default = default
        self.default_factory = default_factory
        self.options = options


field = Field


def dataclass(cls=None, **options):
    if cls is None:
        return lambda cls: dataclass(cls, **options)
    own = vars(cls)
    known = dict(getattr(cls, "_fields_", {}))
    for name, hint in cls.__annotations__.items():
        if "ClassVar" in hint:
            continue
        default = own.get(name, MISSING)
        if isinstance(default, (list, dict, set)):
            raise ValueError(f"mutable default {type(default)} for field {name} is not allowed: use default_factory")
        known[name] = default if isinstance(default, Field) else Field(default)
        known[name].name = name
        if known[name].default is not MISSING:
            setattr(cls, name, known[name].default)

    def having(option):
        return [name for name, one in known.items() if one.options.get(option, True)]

    parameters = having("init")
    compared = having("compare")

    def key(instance):
        return tuple([getattr(instance, name) for name in compared])

    def comparison(compare):
        return lambda a, b: compare(key(a), key(b)) if type(a) is type(b) else NotImplemented

    def describe(instance):
        shown = ", ".join([f"{name}={getattr(instance, name)!r}" for name in having("repr")])
        return f"{type(instance).__name__}({shown})"

    members = {"_fields_": known, "__match_args__": parameters}
    if options.get("init", True):
        members["__init__"] = lambda instance, *args, **kwargs: _initialize(instance, known, parameters, args, kwargs)
    if options.get("repr", True):
        members["__repr__"] = describe
    if options.get("eq", True):
        members["__eq__"] = comparison(__eq)
        is_hashable = options.get("frozen") or options.get("unsafe_hash")
        members["__hash__"] = (lambda instance: hash(key(instance))) if is_hashable else None
    if options.get("order"):
        for name, compare in [("__lt__", __lt), ("__le__", __le), ("__gt__", __gt), ("__ge__", __ge)]:
            members[name] = comparison(compare)
    if options.get("frozen"):
        members["_frozen_"] = FrozenInstanceError
    for name, member in members.items():
        if own.get(name) is None:
            setattr(cls, name, member)
    return cls


def _initialize(instance, known, parameters, args, kwargs):
    caller = f"{type(instance).__name__}.__init__()"
    if len(args) > len(parameters):
        raise TypeError(f"{caller} takes {len(parameters) + 1} positional arguments but {len(args) + 1} were given")
    given = {parameters[index]: args[index] for index in range(len(args))}
    for name, value in kwargs.items():
        if name in given or name not in parameters:
            raise TypeError(f"{caller} got an unexpected keyword argument '{name}'")
        given[name] = value
    for name, one in known.items():
        value = given.get(name, one.default)
        if value is MISSING and one.default_factory is not MISSING:
            value = one.default_factory()
        if value is not MISSING:
            __initialize(instance, name, value)
        elif name in parameters:
            raise TypeError(f"{caller} missing 1 required positional argument: '{name}'")
    if __native_hasattr(instance, "__post_init__"):
        instance.__post_init__()


def is_dataclass(obj):
    return __native_hasattr(obj, "_fields_")


def fields(obj):
    return tuple(obj._fields_.values())


def _plain(value, convert):
    if is_dataclass(value):
        return convert(value)
    if type(value) is dict:
        return {name: _plain(item, convert) for name, item in value.items()}
    return type(value)([_plain(item, convert) for item in value]) if type(value) in (list, tuple, set) else value


def asdict(obj):
    return {name: _plain(getattr(obj, name), asdict) for name in obj._fields_}


def astuple(obj):
    return tuple([_plain(getattr(obj, name), astuple) for name in obj._fields_])


def replace(obj, **changes):
    return type(obj)(**{**{name: getattr(obj, name) for name in obj.__match_args__}, **changes})
