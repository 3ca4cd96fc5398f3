/**
 * The network code that servers and clients share, such as the choice of the Netty transport.
 *
 * <p>This package contains neither messages ({@code common.protocol}) nor connections. The broker and the clients have
 * their own connection classes.
 */
package io.barnabas.common.network;
