package io.barnabas.schema.json;

/** A place in a schema, for messages. It becomes text only on demand, because many places can share a long beginning. */
record Location(Location parent, String name) {
    static final Location ROOT = new Location(null, "#");
    private static final int MAX_CHARS = 1000;

    Location child(Object child) {
        return new Location(this, child.toString());
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(name);
        for (Location each = parent; each != null && text.length() <= MAX_CHARS; each = each.parent) {
            text.insert(0, '/').insert(0, each.name);
        }
        return text.length() <= MAX_CHARS ? text.toString() : "..." + text.substring(text.length() - MAX_CHARS);
    }
}
