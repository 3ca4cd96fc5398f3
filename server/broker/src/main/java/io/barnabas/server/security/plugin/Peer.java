package io.barnabas.server.security.plugin;

import java.net.InetAddress;
import javax.net.ssl.SSLSession;

/**
 * The facts about a connection that a principal builder sees.
 *
 * @param tls null if the connection is not encrypted
 */
public record Peer(InetAddress address, SSLSession tls) {}
