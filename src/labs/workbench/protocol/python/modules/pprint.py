def pformat(value, **options):
    return repr(dict(sorted(value.items())) if type(value) is dict and options.get("sort_dicts", True) else value)


def pprint(value, **options):
    print(pformat(value, **options))
