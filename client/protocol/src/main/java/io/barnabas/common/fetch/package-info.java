/** What a reader does with the records of a Fetch response. The client library, the commands and the console use it. */
@NullMarked
package io.barnabas.common.fetch;

import org.jspecify.annotations.NullMarked;
