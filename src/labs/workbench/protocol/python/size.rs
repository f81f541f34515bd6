//! Measures the memory of a program the same way on every machine.
//!
//! The interpreter counts memory only through a global allocator, whose numbers depend on the word size and on other
//! threads. So the interpreter's state is instead passed to a serializer that writes no output, and only adds up a
//! fixed size for each kind of value.

use std::fmt;

use serde::ser::{self, Serialize};

/// Returns the size of a value in bytes, leaving out a program's code.
pub fn size_of(value: &impl Serialize) -> usize {
    let mut counter = SizeCounter(0);
    _ = value.serialize(&mut counter);
    counter.0
}

struct SizeCounter(usize);

type CountResult<T = ()> = Result<T, fmt::Error>;

macro_rules! scalars {
    ($($method:ident($($type:ty),*))*) => {$(
        fn $method(self $(, _: $type)*) -> CountResult {
            self.0 += 8;
            Ok(())
        }
    )*};
}

macro_rules! compounds {
    ($($method:ident($($type:ty),*))*) => {$(
        fn $method(self $(, _: $type)*) -> CountResult<Self> {
            Ok(self)
        }
    )*};
}

impl ser::Serializer for &mut SizeCounter {
    type Ok = ();
    type Error = fmt::Error;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    scalars! {
        serialize_bool(bool) serialize_char(char) serialize_f32(f32) serialize_f64(f64)
        serialize_i8(i8) serialize_i16(i16) serialize_i32(i32) serialize_i64(i64) serialize_i128(i128)
        serialize_u16(u16) serialize_u32(u32) serialize_u64(u64) serialize_u128(u128)
        serialize_none() serialize_unit() serialize_unit_struct(&'static str)
        serialize_unit_variant(&'static str, u32, &'static str)
    }

    compounds! {
        serialize_seq(Option<usize>) serialize_tuple(usize) serialize_map(Option<usize>)
        serialize_tuple_struct(&'static str, usize) serialize_struct(&'static str, usize)
        serialize_tuple_variant(&'static str, u32, &'static str, usize)
        serialize_struct_variant(&'static str, u32, &'static str, usize)
    }

    fn serialize_u8(self, _: u8) -> CountResult {
        self.0 += 1;
        Ok(())
    }

    fn serialize_str(self, text: &str) -> CountResult {
        self.serialize_bytes(text.as_bytes())
    }

    fn serialize_bytes(self, bytes: &[u8]) -> CountResult {
        self.0 += 8 + bytes.len();
        Ok(())
    }

    fn serialize_some<T: ?Sized + Serialize>(self, value: &T) -> CountResult {
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: ?Sized + Serialize>(
        self,
        _: &'static str,
        value: &T,
    ) -> CountResult {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: ?Sized + Serialize>(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        value: &T,
    ) -> CountResult {
        value.serialize(self)
    }

    fn is_human_readable(&self) -> bool {
        false
    }
}

macro_rules! parts {
    ($($trait:ident { $($method:ident($($key:ident)?))* })*) => {$(
        impl ser::$trait for &mut SizeCounter {
            type Ok = ();
            type Error = fmt::Error;

            $(fn $method<T: ?Sized + Serialize>(&mut self, $($key: &'static str,)? value: &T) -> CountResult {
                $(if $key == "executor" {
                    return Ok(());
                })?
                value.serialize(&mut **self)
            })*

            fn end(self) -> CountResult {
                Ok(())
            }
        }
    )*};
}

parts! {
    SerializeSeq { serialize_element() }
    SerializeTuple { serialize_element() }
    SerializeTupleStruct { serialize_field() }
    SerializeTupleVariant { serialize_field() }
    SerializeMap { serialize_key() serialize_value() }
    SerializeStruct { serialize_field(key) }
    SerializeStructVariant { serialize_field(key) }
}
