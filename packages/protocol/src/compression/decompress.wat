;; Decompresses a raw LZ4 or Snappy block. The JavaScript encoders describe the formats.
;;
;; Both exports return 1 if the input is valid and fills the output exactly, and otherwise 0. The host leaves 64 spare
;; bytes after the input and after the output, because copies work on whole vectors. A field may be read from the spare
;; bytes, but the next check then fails. Input and output are a few MiB at most, so no sum overflows.
(module
  (import "compress" "memory" (memory 1))

  (func (export "lz4") (param $at i32) (param $end i32) (param $outStart i32) (param $outEnd i32) (result i32)
    (local $out i32) (local $token i32) (local $count i32) (local $distance i32)
    (local.set $out (local.get $outStart))
    (block $corrupt
      (loop $sequence
        (br_if $corrupt (i32.ge_u (local.get $at) (local.get $end)))
        (local.set $token (i32.load8_u (local.get $at)))
        (local.set $at (i32.add (local.get $at) (i32.const 1)))

        (local.set $count (i32.shr_u (local.get $token) (i32.const 4)))
        (if (i32.eq (local.get $count) (i32.const 15))
          (then (call $readLz4Length (local.get $at) (local.get $end)) (local.set $count) (local.set $at)))
        (br_if $corrupt (i32.gt_u (i32.add (local.get $at) (local.get $count)) (local.get $end)))
        (br_if $corrupt (i32.gt_u (i32.add (local.get $out) (local.get $count)) (local.get $outEnd)))
        (local.set $out (call $copy (local.get $out) (local.get $at) (local.get $count)))
        (local.set $at (i32.add (local.get $at) (local.get $count)))
        ;; Only the last sequence has no match.
        (if (i32.eq (local.get $at) (local.get $end))
          (then (return (i32.eq (local.get $out) (local.get $outEnd)))))

        (local.set $distance (i32.load16_u (local.get $at)))
        (local.set $at (i32.add (local.get $at) (i32.const 2)))
        (local.set $count (i32.and (local.get $token) (i32.const 15)))
        (if (i32.eq (local.get $count) (i32.const 15))
          (then (call $readLz4Length (local.get $at) (local.get $end)) (local.set $count) (local.set $at)))
        (local.set $count (i32.add (local.get $count) (i32.const 4)))
        (br_if $corrupt (i32.eqz (local.get $distance)))
        (br_if $corrupt (i32.gt_u (local.get $distance) (i32.sub (local.get $out) (local.get $outStart))))
        (br_if $corrupt (i32.gt_u (i32.add (local.get $out) (local.get $count)) (local.get $outEnd)))
        (local.set $out (call $copy (local.get $out) (i32.sub (local.get $out) (local.get $distance)) (local.get $count)))
        (br $sequence)))
    (i32.const 0))

  ;; Reads a length of 15 or more. Returns the next address and the length.
  (func $readLz4Length (param $at i32) (param $end i32) (result i32 i32)
    (local $length i32) (local $byte i32)
    (loop $next
      (local.set $byte (i32.load8_u (local.get $at)))
      (local.set $at (i32.add (local.get $at) (i32.const 1)))
      (local.set $length (i32.add (local.get $length) (local.get $byte)))
      (if (i32.eq (local.get $byte) (i32.const 255))
        (then (br_if $next (i32.le_u (local.get $at) (local.get $end))))))
    (local.get $at) (i32.add (local.get $length) (i32.const 15)))

  (func (export "snappy") (param $at i32) (param $end i32) (param $outStart i32) (param $outEnd i32) (result i32)
    (local $out i32) (local $tag i32) (local $kind i32) (local $field i32) (local $bytes i32)
    (local $count i32) (local $distance i32)
    (local.set $out (local.get $outStart))
    (block $corrupt
      (call $readVarint (local.get $at)) (local.set $count) (local.set $at)
      (br_if $corrupt (i32.ne (local.get $count) (i32.sub (local.get $outEnd) (local.get $outStart))))
      (loop $element
        (if (i32.eq (local.get $at) (local.get $end))
          (then (return (i32.eq (local.get $out) (local.get $outEnd)))))
        (br_if $corrupt (i32.gt_u (local.get $at) (local.get $end)))
        (local.set $tag (i32.load8_u (local.get $at)))
        (local.set $at (i32.add (local.get $at) (i32.const 1)))
        (local.set $kind (i32.and (local.get $tag) (i32.const 3)))
        (local.set $count (i32.add (i32.shr_u (local.get $tag) (i32.const 2)) (i32.const 1)))
        ;; The field after the tag takes up to four bytes.
        (local.set $field (i32.load (local.get $at)))

        ;; Kind 0 is literals. A count above 60 says how many bytes hold the real count, minus 1.
        (if (i32.eqz (local.get $kind))
          (then
            (if (i32.gt_u (local.get $count) (i32.const 60))
              (then
                (local.set $bytes (i32.sub (local.get $count) (i32.const 60)))
                (local.set $field (i32.and (local.get $field)
                  (i32.shr_u (i32.const -1) (i32.sub (i32.const 32) (i32.shl (local.get $bytes) (i32.const 3))))))
                (br_if $corrupt (i32.ge_u (local.get $field) (local.get $end)))
                (local.set $count (i32.add (local.get $field) (i32.const 1)))
                (local.set $at (i32.add (local.get $at) (local.get $bytes)))))
            (br_if $corrupt (i32.gt_u (i32.add (local.get $at) (local.get $count)) (local.get $end)))
            (br_if $corrupt (i32.gt_u (i32.add (local.get $out) (local.get $count)) (local.get $outEnd)))
            (local.set $out (call $copy (local.get $out) (local.get $at) (local.get $count)))
            (local.set $at (i32.add (local.get $at) (local.get $count)))
            (br $element)))

        ;; Kinds 1, 2 and 3 are matches, with a distance of 1, 2 and 4 bytes.
        (local.set $bytes (i32.shr_u (i32.shl (i32.const 1) (local.get $kind)) (i32.const 1)))
        (local.set $distance (i32.and (local.get $field)
          (i32.shr_u (i32.const -1) (i32.sub (i32.const 32) (i32.shl (local.get $bytes) (i32.const 3))))))
        (local.set $at (i32.add (local.get $at) (local.get $bytes)))
        ;; The tag of kind 1 is (distance >> 8) << 5 | (count - 4) << 2 | 1.
        (if (i32.eq (local.get $kind) (i32.const 1))
          (then
            (local.set $count (i32.add (i32.and (i32.shr_u (local.get $tag) (i32.const 2)) (i32.const 7)) (i32.const 4)))
            (local.set $distance
              (i32.or (local.get $distance) (i32.shl (i32.shr_u (local.get $tag) (i32.const 5)) (i32.const 8))))))
        (br_if $corrupt (i32.eqz (local.get $distance)))
        (br_if $corrupt (i32.gt_u (local.get $distance) (i32.sub (local.get $out) (local.get $outStart))))
        (br_if $corrupt (i32.gt_u (i32.add (local.get $out) (local.get $count)) (local.get $outEnd)))
        (local.set $out (call $copy (local.get $out) (i32.sub (local.get $out) (local.get $distance)) (local.get $count)))
        (br $element)))
    (i32.const 0))

  ;; Returns the next address and the number, or -1 for a number of more than four bytes.
  (func $readVarint (param $at i32) (result i32 i32)
    (local $n i32) (local $shift i32) (local $byte i32)
    (loop $next
      (local.set $byte (i32.load8_u (local.get $at)))
      (local.set $at (i32.add (local.get $at) (i32.const 1)))
      (local.set $n (i32.or (local.get $n) (i32.shl (i32.and (local.get $byte) (i32.const 127)) (local.get $shift))))
      (if (i32.lt_u (local.get $byte) (i32.const 128))
        (then (return (local.get $at) (local.get $n))))
      (local.set $shift (i32.add (local.get $shift) (i32.const 7)))
      (br_if $next (i32.lt_u (local.get $shift) (i32.const 28))))
    (local.get $at) (i32.const -1))

  ;; Copies literals or a match, and returns the next output address. A match may overlap its own output.
  (func $copy (param $to i32) (param $from i32) (param $count i32) (result i32)
    (local $end i32)
    (local.set $end (i32.add (local.get $to) (local.get $count)))
    ;; Doubles a short pattern until it fills a vector.
    (if (i32.lt_u (i32.sub (local.get $to) (local.get $from)) (i32.const 16))
      (then (loop $double
        (v128.store (local.get $to) (v128.load (local.get $from)))
        (local.set $to (i32.add (local.get $to) (i32.sub (local.get $to) (local.get $from))))
        (br_if $double (i32.lt_u (i32.sub (local.get $to) (local.get $from)) (i32.const 16))))))
    (loop $step
      (v128.store (local.get $to) (v128.load (local.get $from)))
      (v128.store offset=16 (local.get $to) (v128.load offset=16 (local.get $from)))
      (local.set $from (i32.add (local.get $from) (i32.const 32)))
      (local.set $to (i32.add (local.get $to) (i32.const 32)))
      (br_if $step (i32.lt_u (local.get $to) (local.get $end))))
    (local.get $end)))
