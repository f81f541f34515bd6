# Exceptions of a program's own classes. The interpreter can only raise built-in ones with a single string, so an
# instance travels in a table, and a RuntimeError carries its number.

# The most recently raised instances, by their number.
__in_flight = {}
__IN_FLIGHT_MAX = 100
__raised_count = 0
# The exception that was caught last, for the module `traceback`.
__last_caught = None
__last_native = None
# For each built-in exception type, a subclass whose instances take any arguments.
__subclasses = {}


def __is_native_exception(cls):
    return type(cls) is __TYPE and cls not in __classes and __name_of(cls).endswith(
        ("Error", "Exception", "StopIteration", "SystemExit", "KeyboardInterrupt"))


# In the interpreter, `type(error)` of a built-in exception is not the class that its name refers to.
def __type_of(value):
    if type(value) in __classes or not isinstance(value, BaseException):
        return type(value)
    known = [ArithmeticError, AssertionError, AttributeError, Exception, IndexError, KeyError, LookupError,
             MemoryError, NameError, NotImplementedError, OSError, OverflowError, RecursionError, RuntimeError,
             StopIteration, TimeoutError, TypeError, UnboundLocalError, ValueError, ZeroDivisionError]
    __tick(len(known))
    return ([cls for cls in known if repr(cls) == repr(type(value))] + [type(value)])[0]


def __init_exception(error, *args):
    error.args = args


def __exception_text(error):
    if len(error.args) != 1:
        return __repr(error.args) if error.args else ""
    return __repr(error.args[0]) if __builtin_isinstance(error, KeyError) else __text(error.args[0])


# Returns the class that has the methods of BaseException.
def __exception_members():
    if None not in __subclasses:
        __subclasses[None] = __new_class("BaseException", [], {
            "_exception_": True,
            "__cause__": None,
            "__init__": __init_exception,
            "__str__": __exception_text,
            "__repr__": lambda error: f"{type(error).__name__}({', '.join([__repr(arg) for arg in error.args])})",
        })
    return __subclasses[None]


def __new_exception(cls, args, kwargs):
    error = cls(*args, **kwargs)
    if not hasattr(error, "args"):
        error.args = args
    return error


# Creates an exception of a built-in type.
def __exception(cls, *args):
    if not args or (len(args) == 1 and type(args[0]) is str):
        return cls(*args)
    if cls not in __subclasses:
        __subclasses[cls] = __new_class(__name_of(cls), [cls], {})
    return __subclasses[cls](*args)


# Returns the built-in exception that `raise error from cause` raises.
def __raised(error, cause=None):
    global __raised_count
    __tick(10)
    if type(error) is __TYPE:
        error = __fn(error)()
    if not getattr(error, "_exception_", False):
        return error
    if cause is not None:
        error.__cause__ = cause
    __raised_count += 1
    __in_flight[__raised_count] = error
    __in_flight.pop(__raised_count - __IN_FLIGHT_MAX, None)
    text = __text(error)
    return RuntimeError(f"\0{__raised_count}\0{type(error).__name__}{': ' if text else ''}{text}")


# Returns the exception that a handler sees.
def __caught(error):
    global __last_caught, __last_native
    # An operation that runs out of memory has done much work before.
    __tick(5000 if isinstance(error, MemoryError) else 10)
    if error is not __last_native:
        # Raising it again loses its traceback, so the host keeps the line where it came from.
        __last_native = error
        print(f"l{__line[0]} {error.args[0] if error.args else ''}", end="")
    if isinstance(error, RuntimeError) and str(error).startswith("\0"):
        error = __in_flight.get(int(str(error).split("\0")[1]), error)
    __last_caught = error
    return error


__matches = __builtin_isinstance


def __enter(manager):
    if not hasattr(manager, "__enter__"):
        raise TypeError(f"'{type(manager).__name__}' object does not support the context manager protocol")
    return manager.__enter__()


# Leaves a `with` block, and returns whether the error is suppressed.
def __exit(manager, error):
    return __truth(manager.__exit__(None if error is None else __type_of(error), error, None))


__builtin_IOError = OSError
__builtin_ConnectionError = __new_class("ConnectionError", [OSError], {})
__builtin_BrokenPipeError = __new_class("BrokenPipeError", [__builtin_ConnectionError], {})
__builtin_ConnectionAbortedError = __new_class("ConnectionAbortedError", [__builtin_ConnectionError], {})
__builtin_ConnectionRefusedError = __new_class("ConnectionRefusedError", [__builtin_ConnectionError], {})
__builtin_ConnectionResetError = __new_class("ConnectionResetError", [__builtin_ConnectionError], {})
__builtin_InterruptedError = __new_class("InterruptedError", [OSError], {})
