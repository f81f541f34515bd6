from sys import platform, version, version_info

maxsize = 9223372036854775807
stdout = __stdout
stderr = __stderr


def exit(status=0):
    raise SystemExit(str(status))
