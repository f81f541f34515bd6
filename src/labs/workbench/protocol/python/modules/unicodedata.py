from unicodedata import category, normalize
