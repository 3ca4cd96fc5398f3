package io.barnabas.tests.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The settings of a connection to a secured broker. It is one line of the file that a program gets. An unused field is {@code -}.
 *
 * @param name a column of the table
 * @param address host and port
 * @param protocol as in {@code security.protocol}
 * @param mechanism the SASL mechanism
 * @param user the user name
 * @param secret the password, the token for OAUTHBEARER, or the key tab for GSSAPI. Beside the key tab is {@code krb5.conf}
 * @param authority a PEM file with the certificate that the client trusts
 * @param certificate a PEM file with the client's key and certificate
 */
record Connection(
        String name,
        String address,
        String protocol,
        String mechanism,
        String user,
        String secret,
        String authority,
        String certificate) {
    static final String NONE = "-";

    private static Connection parse(String line) {
        String[] fields = line.split(" ");
        return new Connection(fields[0], fields[1], fields[2], fields[3], fields[4], fields[5], fields[6], fields[7]);
    }

    static List<Connection> read(Path file) throws IOException {
        return Files.readAllLines(file).stream().map(Connection::parse).collect(Collectors.toList());
    }

    String line() {
        return String.join(" ", name, address, protocol, mechanism, user, secret, authority, certificate);
    }
}
