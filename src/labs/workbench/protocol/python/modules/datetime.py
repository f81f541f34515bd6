from datetime import date, datetime, time, timedelta, timezone
