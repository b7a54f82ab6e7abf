-- The rows of pg_type that Biplane has types for. Columns: oid typname typlen typbyval typcategory typispreferred typelem
-- typarray typinput typoutput typreceive typsend typmodin typmodout typalign typstorage typcollation; functions with their ids.
-- Then what information_schema says of values without a width, - for nothing: most bytes of a text, digits, their radix, scale, digits of a second.
SELECT concat_ws(' ', t.oid, typname, typlen, typbyval, typcategory, typispreferred, typelem, typarray,
  typinput || '/' || typinput::oid, typoutput || '/' || typoutput::oid, typreceive || '/' || typreceive::oid,
  typsend || '/' || typsend::oid, typmodin || '/' || typmodin::oid, typmodout || '/' || typmodout::oid, typalign, typstorage, typcollation,
  coalesce(information_schema._pg_char_octet_length(t.oid, -1)::text, '-'),
  coalesce(information_schema._pg_numeric_precision(t.oid, -1)::text, '-'),
  coalesce(information_schema._pg_numeric_precision_radix(t.oid, -1)::text, '-'),
  coalesce(information_schema._pg_numeric_scale(t.oid, -1)::text, '-'),
  coalesce(information_schema._pg_datetime_precision(t.oid, -1)::text, '-'))
FROM pg_type t
WHERE t.oid IN (16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 30, 701, 705, 869, 1042, 1043, 1082, 1083, 1114, 1184, 1186, 1700,
    2202, 2204, 2205, 2206, 2249, 2950, 3802, 4089, 4096)
  OR t.typelem IN (16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 30, 701, 869, 1042, 1043, 1082, 1083, 1114, 1184, 1186, 1700,
    2202, 2204, 2205, 2206, 2950, 3802, 4089, 4096) AND t.typcategory = 'A' AND t.typinput = 'array_in'::regproc
ORDER BY t.oid
