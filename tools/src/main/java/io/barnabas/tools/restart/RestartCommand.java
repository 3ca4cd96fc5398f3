package io.barnabas.tools.restart;

import io.barnabas.tools.TerseException;

/** The operator's shell command, with placeholders for a broker. */
record RestartCommand(String template) {
    /**
     * Fills in the placeholders.
     *
     * @throws TerseException if the host has characters that the shell or a program could interpret
     */
    String of(int brokerId, String host) {
        // Any process that can register a broker chooses this text.
        if (template.contains("{host}") && !host.matches("[\\w:][\\w.:-]*")) {
            throw new TerseException("Broker " + brokerId + " advertises a host that is not safe in a command.");
        }
        return template.replace("{id}", Integer.toString(brokerId)).replace("{host}", host);
    }
}
