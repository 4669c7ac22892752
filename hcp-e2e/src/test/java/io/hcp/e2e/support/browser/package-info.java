/** Fixtures for scenarios that open a web page. */
@NullMarked
package io.hcp.e2e.support.browser;

import org.jspecify.annotations.NullMarked;
