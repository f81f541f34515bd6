TYPE_CHECKING = False


# Stands for every type hint. Subscripting a class returns the class.
class Any:
    pass


def TypeVar(*args, **kwargs):
    return Any


def NewType(name, base):
    return base


def cast(hint, value):
    return value


class NamedTuple:
    def _build_(cls, bases):
        names = list(cls.__annotations__)
        own = vars(cls)
        if any([not name.startswith("__") and name not in names for name in own]):
            raise TypeError("a NamedTuple cannot have methods here: use @dataclass(frozen=True) instead")
        return __collections__namedtuple(cls.__name__, names, defaults=[own[name] for name in names if name in own])


class TypedDict:
    def _build_(cls, bases):
        return dict


Annotated = Any
Callable = Any
ClassVar = Any
DefaultDict = Any
Deque = Any
Dict = Any
Final = Any
FrozenSet = Any
Generator = Any
Generic = Any
Hashable = Any
Iterable = Any
Iterator = Any
List = Any
Literal = Any
Mapping = Any
Never = Any
NoReturn = Any
Optional = Any
Protocol = Any
Self = Any
Sequence = Any
Set = Any
Tuple = Any
Type = Any
TypeAlias = Any
Union = Any
