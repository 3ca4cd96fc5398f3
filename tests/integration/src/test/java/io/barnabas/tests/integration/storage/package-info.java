/** Recovery, compaction, and disks that are full, hang or cannot be used. */
package io.barnabas.tests.integration.storage;
