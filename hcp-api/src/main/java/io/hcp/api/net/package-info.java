/** Network settings that the library and its connectors share. */
@NullMarked
package io.hcp.api.net;

import org.jspecify.annotations.NullMarked;
