/** Looks up in a schema registry which schema ids exist, for topics that accept only records with schemas. */
package io.barnabas.server.schema;
