/** What the statements of a user say, as Flink's parser reads them. */
@NullMarked
package io.barnabas.sql.statement;

import org.jspecify.annotations.NullMarked;
