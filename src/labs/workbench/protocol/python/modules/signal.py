SIGALRM = 14


def signal(number, handler):
    global __on_alarm
    old = __on_alarm
    __on_alarm = handler
    return old


def alarm(seconds):
    if not isinstance(seconds, int):
        raise TypeError("signal.alarm takes whole seconds")
    __tick(10)
    __host_alarm(seconds)
