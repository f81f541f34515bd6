class StatisticsError(ValueError):
    pass


def _points(data, least):
    points = list(data)
    if len(points) < least:
        raise StatisticsError(f"at least {least} data point{'s are' if least > 1 else ' is'} required")
    return points


def _divide(total, count):
    return total // count if isinstance(total, int) and total % count == 0 else total / count


def mean(data):
    points = _points(data, 1)
    return _divide(sum(points), len(points))


def fmean(data):
    return float(mean(data))


def median(data):
    points = sorted(_points(data, 1))
    middle = len(points) // 2
    return points[middle] if len(points) % 2 else (points[middle - 1] + points[middle]) / 2


def mode(data):
    points = _points(data, 1)
    return max(points, key=points.count)


def _variance(data, correction):
    points = _points(data, 1 + correction)
    center = mean(points)
    return _divide(sum([(point - center) ** 2 for point in points]), len(points) - correction)


def variance(data):
    return _variance(data, 1)


def pvariance(data):
    return _variance(data, 0)


def stdev(data):
    return __math__sqrt(variance(data))


def pstdev(data):
    return __math__sqrt(pvariance(data))
