# Classes with inheritance and descriptors. The interpreter's classes have no bases, so members are copied.

# The __ClassInfo of every class that a program has defined.
__classes = {}


class __ClassInfo:
    def __init__(self, members, token):
        # The members that the class defines itself.
        self.members = members
        # Identifies the `class` statement, for super().
        self.token = token
        # The method resolution order, which may contain built-in exception types.
        self.order = []
        # The function that calling the class runs, if it is not the plain constructor.
        self.construct = None


class __Property:
    def __init__(self, fget=None, fset=None, fdel=None, doc=None):
        self.fget = __fn(fget)
        self.fset = __fn(fset)
        self.fdel = __fn(fdel)

    def setter(self, fset):
        return __Property(self.fget, fset, self.fdel)

    def deleter(self, fdel):
        return __Property(self.fget, self.fset, fdel)

    def get(self, owner):
        return self if type(owner) is __TYPE else self.fget(owner)


class __StaticMethod:
    def __init__(self, function):
        self.function = function

    def get(self, owner):
        return self.function


class __ClassMethod:
    def __init__(self, function):
        self.function = __fn(function)

    def get(self, owner):
        return __bind(self.function, owner if type(owner) is __TYPE else type(owner))


class __Super:
    def __init__(self, order, owner):
        self.order = order
        self.owner = owner


__DESCRIPTORS = {__Property, __StaticMethod, __ClassMethod}
__builtin_property = __Property
__builtin_staticmethod = __StaticMethod
__builtin_classmethod = __ClassMethod
__builtin_object = type("object", (), {})


# Returns the name of a function or a built-in type, which have no __name__ in the interpreter.
def __name_of(value):
    return repr(value).split("'")[1].split(".")[-1]


def __bind(function, owner):
    return lambda *args, **kwargs: function(owner, *args, **kwargs)


# Returns the decorator that turns the interpreter's class into one with these bases.
def __class(name, bases, names, token):
    def build(body):
        members = {member: getattr(body, member) for member in names}
        members["__annotations__"] = body.__annotations__
        return __new_class(name, bases, members, token)

    return build


def __new_class(name, bases, members, token=None):
    order = []
    for base in bases:
        if base in __classes:
            inherited = __classes[base].order
        elif __is_native_exception(base):
            inherited = [__exception_members(), base]
        else:
            inherited = []
        __tick(len(order) * len(inherited))
        order = [known for known in order if known not in inherited] + inherited
    if "__eq__" in members and "__hash__" not in members:
        members["__hash__"] = None
    merged = {}
    for base in order[::-1]:
        if base in __classes:
            merged.update(__classes[base].members)
            __tick(len(merged))
    merged.update(members)
    for base in bases:
        is_mixin = (base is int or base is str) and "_build_" in merged
        if not (base in __classes or base is __builtin_object or is_mixin or __is_native_exception(base)):
            raise TypeError(f"a class cannot inherit from {__repr(base)} here: keep such a value in an attribute instead")
    cls = type(name, (), merged)
    info = __ClassInfo(members, token)
    info.order = [cls] + order
    __classes[cls] = info
    if "_exception_" in merged:
        info.construct = lambda *args, **kwargs: __new_exception(cls, args, kwargs)
    # A base class of the library may finish or replace its subclasses.
    return merged["_build_"](cls, bases) if "_build_" in merged and "_build_" not in members else cls


# `cls` is a class or the token of one.
def __super(cls, owner):
    order = __classes[owner if type(owner) is __TYPE else type(owner)].order
    __tick(len(order))
    for index, base in enumerate(order):
        if base is cls or (base in __classes and __classes[base].token == cls):
            return __Super(order[index + 1:], owner)
    raise TypeError("super(type, obj): obj must be an instance or subtype of type")


def __inherited(parent, name):
    for base in parent.order:
        if base in __classes and name in __classes[base].members:
            member = __classes[base].members[name]
            if type(member) in __DESCRIPTORS:
                return member.get(parent.owner)
            return __bind(member, parent.owner) if type(member) is __FUNCTION else member
    if name == "__init__":
        return lambda: None
    raise AttributeError(f"'super' object has no attribute '{name}'")


# Reads an attribute. `invoke` calls the built-in method of that name, if there is one.
def __attr(owner, name, invoke=None):
    kind = type(owner)
    if kind is __Super:
        return __inherited(owner, name)
    if invoke is not None and (kind in __CONTAINERS or kind is str):
        return lambda *args, **kwargs: invoke(owner, args, kwargs)
    if kind in __classes or (kind is __TYPE and owner in __classes):
        value = __builtin_vars(owner) if name == "__dict__" else getattr(owner, name)
        if value is __DELETED:
            raise AttributeError(f"'{kind.__name__}' object has no attribute '{name}'")
        return value.get(owner) if type(value) in __DESCRIPTORS else value
    if name == "__class__":
        return __type_of(owner)
    if name == "__name__" and (kind is __FUNCTION or kind is __TYPE):
        return __name_of(owner)
    if name in ("__cause__", "__context__", "__traceback__") and isinstance(owner, BaseException):
        return None
    if invoke is None or hasattr(owner, name):
        return getattr(owner, name)
    if kind is __TYPE and name not in __CLASS_METHODS:
        return lambda owner, *args, **kwargs: invoke(owner, args, kwargs)
    return lambda *args, **kwargs: invoke(owner, args, kwargs)


def __store(value, owner, name):
    kind = type(owner)
    if kind in __classes:
        member = getattr(kind, name, None)
        if type(member) is __Property:
            if member.fset is None:
                raise AttributeError(f"property '{name}' of '{kind.__name__}' object has no setter")
            member.fset(owner, value)
        elif getattr(kind, "_frozen_", None):
            raise __raised(__fn(kind._frozen_)(f"cannot assign to field '{name}'"))
        else:
            __initialize(owner, name, value)
    elif kind is __TYPE and owner in __classes:
        __store_member(owner, name, value)
    elif kind is __FUNCTION:
        raise AttributeError("a function cannot have attributes here: use a dictionary or a class instead")
    else:
        setattr(owner, name, value)


# Sets an attribute of an instance, and records its name for vars().
def __initialize(owner, name, value):
    setattr(owner, name, value)
    if hasattr(owner, "_names_"):
        owner._names_[name] = None
    else:
        owner._names_ = {name: None}


def __store_member(cls, name, value):
    __classes[cls].members[name] = value
    for other, info in __classes.items():
        __tick(len(info.order))
        owners = [base for base in info.order if base in __classes and name in __classes[base].members]
        if owners and owners[0] is cls:
            setattr(other, name, value)


def __builtin_delattr(owner, name):
    member = getattr(type(owner), name, __DELETED)
    if type(member) is __Property:
        member.fdel(owner)
    else:
        __attr(owner, name)
        __store(member, owner, name)


def __builtin_vars(owner):
    if type(owner) is __TYPE:
        return __made(dict(__classes[owner].members))
    names = getattr(owner, "_names_", {})
    __tick(len(names))
    return {name: getattr(owner, name) for name in names if getattr(owner, name) is not __DELETED}


def __builtin_getattr(owner, name, *default):
    try:
        if name in __METHODS and (type(owner) in __CONTAINERS or type(owner) is str):
            raise TypeError(f"getattr cannot find a built-in method here: write value.{name} instead")
        return __attr(owner, name)
    except AttributeError:
        if default:
            return default[0]
        raise


def __builtin_hasattr(owner, name):
    return __builtin_getattr(owner, name, __DELETED) is not __DELETED


def __builtin_setattr(owner, name, value):
    __store(value, owner, name)


def __builtin_issubclass(cls, other):
    if type(other) is tuple:
        return any([__tick(1) and __builtin_issubclass(cls, one) for one in other])
    if cls is other or other is __builtin_object or (cls is bool and other is int):
        return True
    order = __classes[cls].order if cls in __classes else [cls]
    __tick(len(order))
    if not __is_native_exception(other):
        return other in order
    return any([__is_native_exception(base) and isinstance(base(), other) for base in order])


def __builtin_isinstance(value, cls):
    if type(cls) is tuple:
        return any([__tick(1) and __builtin_isinstance(value, one) for one in cls])
    if cls is None or cls is __builtin_object:
        return cls is not None or value is None
    if type(value) in __classes:
        return __builtin_issubclass(type(value), cls) or (cls in (int, str) and type(__primitive(value)) is cls)
    return cls not in __classes and isinstance(value, cls)


# Creates an instance without the class's own `construct`.
def __instantiate(cls, args):
    return cls(*args)


# Creates an instance without running __init__.
def __blank(cls):
    own = getattr(cls, "__init__", None)
    if own is None:
        return cls()
    setattr(cls, "__init__", lambda instance: None)
    instance = cls()
    setattr(cls, "__init__", own)
    return instance
