//! File and record formats: columnar layout, Parquet, JSON, Protobuf, Thrift and Avro.
//!
//! A report needs few columns of many rows. If a file stores each column's values together, and
//! cuts the rows into *row groups* with a minimum and a maximum for each column, a reader can skip
//! most of the bytes. Similar neighbours also encode well, by dictionaries, runs and deltas. In a
//! single record, tags or a shared schema let a reader skip fields that it does not know.
//!
//! The encoders write the real bytes, and tests compare them with the real libraries' bytes.
//! Compression and nested Parquet values are left out.

pub mod layout;
pub mod parquet;
pub mod record;
pub mod sales;
pub mod shrink;
pub mod table;
pub mod thrift;
pub mod varint;
pub mod versions;
