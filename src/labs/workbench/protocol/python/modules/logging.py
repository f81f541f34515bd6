DEBUG = 10
INFO = 20
WARNING = 30
ERROR = 40
CRITICAL = 50
_NAMES = {10: "DEBUG", 20: "INFO", 30: "WARNING", 40: "ERROR", 50: "CRITICAL"}
_settings = {"level": 30, "format": "%(levelname)s:%(name)s:%(message)s", "stream": __stderr}
_loggers = {}


def basicConfig(**options):
    _settings.update(options)


class Logger:
    def __init__(self, name):
        self.name = name
        self.level = None

    def setLevel(self, level):
        self.level = level

    def log(self, level, message, *args, **options):
        least = self.level or _settings["level"]
        if level >= {name: number for number, name in _NAMES.items()}.get(least, least):
            record = {"name": self.name, "levelname": _NAMES.get(level, level), "levelno": level}
            record.update(asctime=f"{__now:.3f}", message=message % args if args else message)
            print(_settings["format"] % record, file=_settings["stream"])

    def debug(self, *args, **options):
        self.log(DEBUG, *args)

    def info(self, *args, **options):
        self.log(INFO, *args)

    def warning(self, *args, **options):
        self.log(WARNING, *args)

    def error(self, *args, **options):
        self.log(ERROR, *args)

    def critical(self, *args, **options):
        self.log(CRITICAL, *args)

    def exception(self, *args, **options):
        self.log(ERROR, *args)
        __traceback__print_exc(_settings["stream"])


def getLogger(name="root"):
    return _loggers.setdefault(name, Logger(name))


debug = getLogger().debug
info = getLogger().info
warning = getLogger().warning
error = getLogger().error
critical = getLogger().critical
exception = getLogger().exception
