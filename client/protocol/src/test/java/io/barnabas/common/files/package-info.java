/** A file system in memory that loses unflushed data, tears writes, fills up and fails. It knows nothing about logs. */
package io.barnabas.common.files;
