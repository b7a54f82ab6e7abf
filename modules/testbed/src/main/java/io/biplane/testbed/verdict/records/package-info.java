/**
 * What the clients of a records load saw of its rows, judged against a table that does one thing
 * after another.
 *
 * <p>Entry type: {@link io.biplane.testbed.verdict.records.RecordsCheck}. Each row is an object of
 * its own that is there with a value or is not
 * ({@link io.biplane.testbed.verdict.records.RowModel}); a scan reads every row it could have
 * shown. What one answer shows by itself is judged first: rows outside the stretch asked for,
 * columns that do not belong together, an index that disagrees with its table.
 *
 * <p>A table that is replaced is every row deleted. What ran meanwhile may have met either table:
 * its reads say nothing, and its writes may or may not have had an effect.
 *
 * <p>Pure functions of a history. Left out: rows against each other, which is what transactions of
 * an append load are for.
 */
package io.biplane.testbed.verdict.records;
