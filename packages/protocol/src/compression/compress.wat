;; Compresses to a raw LZ4 or Snappy block. The JavaScript encoders describe the formats.
;;
;; Memory: the match table at 0, and the input at 65536. The host leaves 64 spare bytes after the input and after the
;; output, because copies and comparisons work on whole vectors.
;;
;; Every function returns the next output address. Node 20 does not inline calls, so the search makes none.
(module
  (memory (export "memory") 1)

  (func (export "lz4") (param $start i32) (param $end i32) (param $out i32) (result i32)
    (call $compress (i32.const 0) (local.get $start) (local.get $end) (local.get $out)))

  (func (export "snappy") (param $start i32) (param $end i32) (param $out i32) (result i32)
    (local.set $out (call $writeVarint (local.get $out) (i32.sub (local.get $end) (local.get $start))))
    (call $compress (i32.const 1) (local.get $start) (local.get $end) (local.get $out)))

  (func $compress (param $isSnappy i32) (param $at i32) (param $end i32) (param $out i32) (result i32)
    (local $literals i32) (local $literalCount i32) (local $matchStart i32) (local $matchLength i32)
    (local $lastStart i32) (local $lastEnd i32) (local $misses i32)
    (local $slot i32) (local $earlier i32) (local $distance i32) (local $equal i32)
    ;; The table has 8192 slots. Each holds the low 16 bits of an address, so it is never too far away to match, and an
    ;; empty one points into the input.
    (memory.fill (i32.const 0) (i32.const 0) (i32.const 16384))
    ;; In LZ4, the last match starts 12 bytes or more before the end, and 5 literals or more follow it.
    (local.set $lastStart (i32.sub (local.get $end) (i32.const 12)))
    (local.set $lastEnd (i32.sub (local.get $end) (i32.const 5)))
    (block $done
      (loop $sequence
        (local.set $literals (local.get $at))

        ;; Finds four bytes that have occurred before.
        (local.set $misses (i32.const 64))
        (block $found
          (loop $search
            (br_if $done (i32.gt_u (local.get $at) (local.get $lastStart)))
            ;; Hashes five bytes: the factor's zeros shift the other three out.
            (local.set $slot (i32.wrap_i64
              (i64.shr_u (i64.mul (i64.load (local.get $at)) (i64.const 0xcf1bbcdcbb000000)) (i64.const 51))))
            (local.set $slot (i32.shl (local.get $slot) (i32.const 1)))
            (local.set $distance (i32.and (i32.sub (local.get $at) (i32.load16_u (local.get $slot))) (i32.const 65535)))
            (local.set $earlier (i32.sub (local.get $at) (local.get $distance)))
            (i32.store16 (local.get $slot) (local.get $at))
            (if (i32.eq (i32.load (local.get $at)) (i32.load (local.get $earlier)))
              (then (br_if $found (i32.ne (local.get $distance) (i32.const 0)))))
            ;; The step grows with each miss, to skip incompressible data quickly.
            (local.set $at (i32.add (local.get $at) (i32.shr_u (local.get $misses) (i32.const 6))))
            (local.set $misses (i32.add (local.get $misses) (i32.const 1)))
            (br $search)))

        ;; Moves to the end of the match, 16 bytes at a time.
        (local.set $matchStart (local.get $at))
        (loop $extend
          (local.set $equal (i8x16.bitmask (i8x16.eq (v128.load (local.get $at)) (v128.load (local.get $earlier)))))
          ;; Counts the trailing ones.
          (local.set $equal (i32.ctz (i32.add (local.get $equal) (i32.const 1))))
          (local.set $at (i32.add (local.get $at) (local.get $equal)))
          (local.set $earlier (i32.add (local.get $earlier) (i32.const 16)))
          (if (i32.ge_u (local.get $at) (local.get $lastEnd))
            (then (local.set $at (local.get $lastEnd)))
            (else (br_if $extend (i32.eq (local.get $equal) (i32.const 16))))))

        (local.set $literalCount (i32.sub (local.get $matchStart) (local.get $literals)))
        (local.set $matchLength (i32.sub (local.get $at) (local.get $matchStart)))
        (local.set $out
          (if (result i32) (local.get $isSnappy)
            (then (call $writeSnappyMatch
              (call $writeSnappyLiterals (local.get $out) (local.get $literals) (local.get $literalCount))
              (local.get $distance) (local.get $matchLength)))
            (else (call $writeLz4Sequence (local.get $out) (local.get $literals) (local.get $literalCount)
              (local.get $distance) (i32.sub (local.get $matchLength) (i32.const 4))))))
        (br $sequence)))

    (local.set $literalCount (i32.sub (local.get $end) (local.get $literals)))
    (if (local.get $isSnappy)
      (then (return (call $writeSnappyLiterals (local.get $out) (local.get $literals) (local.get $literalCount)))))
    ;; The last LZ4 sequence has no distance, so its two bytes are dropped.
    (call $writeLz4Sequence (local.get $out) (local.get $literals) (local.get $literalCount) (i32.const 0) (i32.const 0))
    (i32.sub (i32.const 2)))

  ;; $code is the length of the match minus 4.
  (func $writeLz4Sequence (param $out i32) (param $from i32) (param $count i32) (param $distance i32) (param $code i32)
    (result i32)
    (local $token i32)
    (local.set $token (select (local.get $code) (i32.const 15) (i32.lt_u (local.get $code) (i32.const 15))))
    (if (i32.lt_u (local.get $count) (i32.const 15))
      (then
        (i32.store8 (local.get $out) (i32.or (local.get $token) (i32.shl (local.get $count) (i32.const 4))))
        (v128.store offset=1 (local.get $out) (v128.load (local.get $from)))
        (local.set $out (i32.add (local.get $out) (i32.add (local.get $count) (i32.const 1)))))
      (else
        (i32.store8 (local.get $out) (i32.or (local.get $token) (i32.const 0xf0)))
        (local.set $out (call $writeLz4Length (i32.add (local.get $out) (i32.const 1)) (local.get $count)))
        (local.set $out (call $copy (local.get $out) (local.get $from) (local.get $count)))))
    (i32.store16 (local.get $out) (local.get $distance))
    (call $writeLz4Length (i32.add (local.get $out) (i32.const 2)) (local.get $code)))

  ;; Writes the part of a length that the token does not hold, if any.
  (func $writeLz4Length (param $out i32) (param $rest i32) (result i32)
    (local.set $rest (i32.sub (local.get $rest) (i32.const 15)))
    (if (i32.ge_s (local.get $rest) (i32.const 255))
      (then (loop $run
        (i32.store8 (local.get $out) (i32.const 255))
        (local.set $out (i32.add (local.get $out) (i32.const 1)))
        (local.set $rest (i32.sub (local.get $rest) (i32.const 255)))
        (br_if $run (i32.ge_s (local.get $rest) (i32.const 255))))))
    ;; A branch would be mispredicted often, so the byte is always written, and kept only if needed.
    (i32.store8 (local.get $out) (local.get $rest))
    (i32.add (local.get $out) (i32.ge_s (local.get $rest) (i32.const 0))))

  (func $writeSnappyLiterals (param $out i32) (param $from i32) (param $count i32) (result i32)
    (local $code i32) (local $bytes i32)
    (local.set $code (i32.sub (local.get $count) (i32.const 1)))
    (if (i32.le_u (local.get $count) (i32.const 16))
      (then
        (i32.store8 (local.get $out) (i32.shl (local.get $code) (i32.const 2)))
        (v128.store offset=1 (local.get $out) (v128.load (local.get $from)))
        ;; The tag is kept only if there are literals.
        (return (i32.add (i32.add (local.get $out) (local.get $count)) (i32.ne (local.get $count) (i32.const 0))))))
    ;; A code of 60 or more follows the tag, which then says how many bytes it takes.
    (if (i32.ge_u (local.get $code) (i32.const 60))
      (then
        (local.set $bytes (i32.sub (i32.const 4) (i32.shr_u (i32.clz (local.get $code)) (i32.const 3))))
        (i32.store offset=1 (local.get $out) (local.get $code))
        (local.set $code (i32.add (local.get $bytes) (i32.const 59)))))
    (i32.store8 (local.get $out) (i32.shl (local.get $code) (i32.const 2)))
    (local.set $out (i32.add (local.get $out) (i32.add (local.get $bytes) (i32.const 1))))
    (call $copy (local.get $out) (local.get $from) (local.get $count)))

  (func $writeSnappyMatch (param $out i32) (param $distance i32) (param $length i32) (result i32)
    (local $shortTag i32) (local $longTag i32) (local $isShort i32)
    ;; One element copies 64 bytes at most.
    (if (i32.gt_u (local.get $length) (i32.const 64))
      (then (loop $piece
        (i32.store8 (local.get $out) (i32.const 0xfe))
        (i32.store16 offset=1 (local.get $out) (local.get $distance))
        (local.set $out (i32.add (local.get $out) (i32.const 3)))
        (local.set $length (i32.sub (local.get $length) (i32.const 64)))
        (br_if $piece (i32.gt_u (local.get $length) (i32.const 64))))))
    ;; (distance >> 8) << 5 | (length - 4) << 2 | 1, followed by one byte of the distance.
    (local.set $shortTag (i32.or
      (i32.shl (i32.shr_u (local.get $distance) (i32.const 8)) (i32.const 5))
      (i32.sub (i32.shl (local.get $length) (i32.const 2)) (i32.const 15))))
    ;; (length - 1) << 2 | 2, followed by two.
    (local.set $longTag (i32.sub (i32.shl (local.get $length) (i32.const 2)) (i32.const 2)))
    (local.set $isShort (i32.and
      (i32.lt_u (i32.sub (local.get $length) (i32.const 4)) (i32.const 8))
      (i32.lt_u (local.get $distance) (i32.const 2048))))
    (i32.store8 (local.get $out) (select (local.get $shortTag) (local.get $longTag) (local.get $isShort)))
    (i32.store16 offset=1 (local.get $out) (local.get $distance))
    (i32.sub (i32.add (local.get $out) (i32.const 3)) (local.get $isShort)))

  (func $writeVarint (param $out i32) (param $n i32) (result i32)
    (loop $byte
      (if (i32.gt_u (local.get $n) (i32.const 127))
        (then
          (i32.store8 (local.get $out) (i32.or (local.get $n) (i32.const 128)))
          (local.set $out (i32.add (local.get $out) (i32.const 1)))
          (local.set $n (i32.shr_u (local.get $n) (i32.const 7)))
          (br $byte))))
    (i32.store8 (local.get $out) (local.get $n))
    (i32.add (local.get $out) (i32.const 1)))

  ;; memory.copy calls into the runtime, which is slower for a few bytes.
  (func $copy (param $to i32) (param $from i32) (param $count i32) (result i32)
    (local $end i32)
    (local.set $end (i32.add (local.get $to) (local.get $count)))
    (loop $step
      (v128.store (local.get $to) (v128.load (local.get $from)))
      (v128.store offset=16 (local.get $to) (v128.load offset=16 (local.get $from)))
      (local.set $from (i32.add (local.get $from) (i32.const 32)))
      (local.set $to (i32.add (local.get $to) (i32.const 32)))
      (br_if $step (i32.lt_u (local.get $to) (local.get $end))))
    (local.get $end)))
