/** The class name that existing settings of Connect use for Avro. It contains no code of Confluent. */
package io.confluent.connect.avro;
