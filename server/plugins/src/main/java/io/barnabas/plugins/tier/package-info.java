/** The adapter for a {@code RemoteStorageManager}, the store of tiered storage (KIP-405). */
package io.barnabas.plugins.tier;
