class auto:
    pass


def _build(cls, bases):
    is_text = str in bases or getattr(cls, "_text_", False)
    if int in bases or str in bases:
        for name in ["_primitive_", "__eq__", "__hash__", "__index__"]:
            setattr(cls, name, getattr(_Primitive, name))
    members = []
    by_name = {}
    for name, value in vars(cls).items():
        if name.startswith("_") or callable(value) or __native_type(value) in __DESCRIPTORS:
            continue
        if isinstance(value, auto):
            value = name.lower() if is_text else max([0] + [member.value for member in members]) + 1
        member = next((member for member in members if member.value == value), None)
        if member is None:
            member = __instantiate(cls, value if isinstance(value, tuple) else (value,))
            member.name = name
            member.value = value
            members.append(member)
        by_name[name] = member
        setattr(cls, name, member)

    def look_up(value):
        for member in members:
            if member is value or member.value == value:
                return member
        raise ValueError(f"{value!r} is not a valid {cls.__name__}")

    cls._members_ = members
    cls.__members__ = by_name
    __classes[cls].construct = look_up if members else _functional(cls)
    return cls


# Returns what Enum("Role", "FOLLOWER LEADER") calls.
def _functional(base):
    def define(name, names):
        if isinstance(names, str):
            names = names.replace(",", " ").split()
        return type(name, (base,), names if isinstance(names, dict) else {member: auto() for member in names})

    return define


def _finished(cls):
    __classes[cls].construct = _functional(cls)
    return cls


@_finished
class Enum:
    def _build_(cls, bases):
        return _build(cls, bases)

    def __init__(self, *values):
        pass

    def __str__(self):
        return f"{type(self).__name__}.{self.name}"

    def __repr__(self):
        return f"<{type(self).__name__}.{self.name}: {self.value!r}>"


class _Primitive:
    _primitive_ = True

    def __eq__(self, other):
        return self.value == __primitive(other)

    def __hash__(self):
        return __native_hash(self.value)

    def __index__(self):
        return self.value

    def __str__(self):
        return str(self.value)


class IntEnum(_Primitive, Enum):
    pass


class StrEnum(_Primitive, Enum):
    _text_ = True


def unique(cls):
    if len(cls.__members__) > len(cls):
        raise ValueError(f"duplicate values found in {cls.__name__}")
    return cls
