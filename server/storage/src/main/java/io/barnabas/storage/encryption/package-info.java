/**
 * Encryption at rest. A segment's key is in its header, wrapped by the key of its topic. That one is in a file of the partition's
 * directory, wrapped by the master key. docs/secure/encryption.md has the formats.
 */
@NullMarked
package io.barnabas.storage.encryption;

import org.jspecify.annotations.NullMarked;
