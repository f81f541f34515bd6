from base64 import b16decode, b16encode, b32decode, b32encode, b64decode, b64encode, urlsafe_b64decode, urlsafe_b64encode
