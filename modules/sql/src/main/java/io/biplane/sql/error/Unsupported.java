package io.biplane.sql.error;

import java.util.Locale;

/**
 * All that is well-formed, understood and refused with 0A000, and what a user can do instead.
 * docs/sql.md has the same list. Statements refused by their first words are in
 * {@code io.biplane.sql.parse}.
 */
public enum Unsupported {
    LATER_COMMON_TABLE(
            "a reference to a later WITH query", "Define each query before those that read it."),
    ORDERED_RECURSION(
            "ORDER BY or LIMIT in a recursive query", "Put it on the query that reads the result."),
    CHANGE_IN_WITH(
            "a change in a nested WITH", "Move it to the WITH that the statement begins with."),
    FULL_JOIN_SUBQUERY(
            "a subquery in the condition of FULL JOIN", "Compute it as a column of one side."),
    WINDOW_AGGREGATE("%s in an aggregate with OVER", "Apply it in a subquery in FROM."),
    WITH_TIES("WITH TIES", "Filter on rank() OVER (ORDER BY ...) in a subquery."),
    CURSOR_OPTION("a %s cursor", "Leave the option out: cursors move forward and return text."),
    SUBQUERY_HERE("a subquery here", "Run the query first and pass its result as a value."),
    OUTER_AGGREGATE(
            "an aggregate of an outer query's columns",
            "Compute it in the outer query and use the result."),
    SEVERAL_ORDERS(
            "aggregates in different orders", "Compute each in a subquery that has one order."),
    ARRAY_FILTER("FILTER of array_agg", "Filter by WHERE in a subquery."),
    CHANGING_DELIMITER(
            "a delimiter that differs from row to row", "Append it to the text by concat."),
    SEVERAL_SETS(
            "several set functions in one select list", "Call them in FROM, each with an alias."),

    ARRAY_DIMENSIONS("an array of several dimensions", "Keep the inner arrays in rows, or JSONB."),
    TYPE("type %s", "Use one of the types that docs/sql.md lists."),
    TABLE_ELEMENT("%s in CREATE TABLE", "Leave it out and check in the application."),
    OTHER_USER_TYPE("a type other than an enum", "Use separate columns, or JSONB."),
    TYPE_CASCADE("dropping a type that table %s uses", "Drop or change the column first."),
    RENAME_OF("renaming %s", "Create a new type, and copy the values into a new column."),
    OTHER_DATABASE("a reference to %s of another database", "Create both objects in one database."),
    IDENTITY_OWNER("changing the owner of an identity sequence", "Use a SERIAL column."),
    SEQUENCE_HERE("%s() here", "Call it in a query or a change of rows."),
    VIEW_CHANGE("changing rows through view %s", "Change the table that it reads."),
    COMMENT_ON("COMMENT ON %s", "Leave it out."),
    SCHEMA_DEFAULTS(
            "default privileges in a schema other than public",
            "Leave out IN SCHEMA, or use GRANT ... ON ALL TABLES IN SCHEMA."),
    OBJECT_OPTION(
            "this clause of a view, sequence or type",
            "Leave it out, or drop the object and create it as it should be."),
    DATABASE_OPTION(
            "%s in CREATE DATABASE",
            "Leave it out: databases use UTF8 and the C locale, and have no owner."),
    DESCENDING_KEY(
            "DESC in a primary key", "Leave it out: keys are read in both directions alike."),
    INTERVAL_FIELD("a field after an interval", "Write the unit into the text: INTERVAL '1 day'."),
    CHANGE_IN_TRANSACTION(
            "%s in a transaction that has not created the table",
            "Run it outside a transaction, or SET autocommit_before_ddl = on."),
    ROUTINE("a user-defined function or procedure", "Write its statements in the application."),
    TRIGGER("a trigger", "Make its changes in the application, in the same transaction."),
    PARTITION("table partitioning", "Leave it out: tables are split into ranges automatically."),
    GROUPING_SETS(
            "grouping by GROUPING SETS, ROLLUP or CUBE",
            "Write one query for each grouping, and combine them with UNION ALL."),
    WITHIN_GROUP("WITHIN GROUP", "Use ORDER BY with LIMIT and OFFSET, or a window function."),
    TEMPORARY(
            "a temporary table, view or sequence",
            "Create an ordinary one and drop it afterwards."),
    MULTI_REGION("a multi-region clause", "Place replicas and leases with CONFIGURE ZONE."),
    FORMAT_PATTERN(
            "the to_char pattern %s",
            "Use YYYY, MM, DD, HH24, MI, SS and MS, and put other letters in double quotes."),
    EXPLAIN("EXPLAIN of this statement", "Only queries and changes of rows have plans."),
    EXECUTE_EXECUTE("EXECUTE of EXECUTE", "Prepare the inner statement itself.");

    private final String text;
    private final String remedy;

    Unsupported(String text, String remedy) {
        this.text = text;
        this.remedy = remedy;
    }

    /** What is refused; each {@code %s} stands for a name. */
    public String text() {
        return text;
    }

    /** The refusal at a place of the statement, 0 if none is known. */
    public SqlError at(int position, Object... names) {
        return SqlError.unsupported(String.format(Locale.ROOT, text, names), remedy, position);
    }
}
