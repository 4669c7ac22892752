/** The operator: a program that maintains the tenants of all labelled namespaces. It has no API but its command line. */
@NullMarked
package io.hcp.operator;

import org.jspecify.annotations.NullMarked;
