;; CRC-32C (Castagnoli, reflected polynomial 0x82f63b78). Shortens the input with SIMD, then uses slicing-by-16.
;;
;; x^209 + x^144 + x^54 + x^39 + x^14 + 1 is a multiple of the polynomial, and so is its eighth power. So a byte can be
;; dropped, without changing the checksum, after XORing it into the bytes 65, 155, 170, 195 and 209 places later.
;;
;; Memory: 16 tables of 256 words at 0, written by the host; room for the tail at 16384; zeros at 16640; the input from
;; 16896. Table k holds the register after a byte value and k zero bytes.
(module
  (memory (export "memory") 1)

  ;; Returns the register after `length` bytes of input, and overwrites them. The host inverts it before and after.
  (func (export "update") (param $crc i32) (param $length i32) (result i32)
    (local $head i32) (local $tail i32) (local $tailAt i32)
    (if (i32.lt_u (local.get $length) (i32.const 384))
      (then (return (call $slice (local.get $crc) (i32.const 16896) (i32.add (i32.const 16896) (local.get $length))))))
    (local.set $head (i32.and (i32.sub (local.get $length) (i32.const 209)) (i32.const -16)))
    (local.set $tail (i32.sub (local.get $length) (local.get $head)))
    (local.set $tailAt (i32.add (i32.const 16896) (local.get $head)))
    (i32.store (i32.const 16896) (i32.xor (i32.load (i32.const 16896)) (local.get $crc)))
    (call $fold (i32.const 16896) (i32.const 16896) (local.get $head))
    ;; The tail is kept, so it must receive only bytes of the head.
    (memory.copy (i32.const 16384) (local.get $tailAt) (local.get $tail))
    (memory.fill (local.get $tailAt) (i32.const 0) (local.get $tail))
    (call $fold (i32.const 16384) (local.get $tailAt) (local.get $tail))
    (call $slice (i32.const 0) (i32.const 16384) (i32.add (i32.const 16384) (local.get $tail))))

  ;; XORs into each byte of `to` the five bytes that precede its counterpart in `from` by the distances above.
  (func $fold (param $to i32) (param $from i32) (param $length i32)
    (local $end i32)
    (local.set $end (i32.add (local.get $to) (local.get $length)))
    ;; Offsets cannot be negative, so they count from the farthest byte.
    (local.set $from (i32.sub (local.get $from) (i32.const 209)))
    (loop $step
      (v128.store (local.get $to)
        (v128.xor
          (v128.xor
            (v128.xor (v128.load (local.get $to)) (v128.load (local.get $from)))
            (v128.xor (v128.load offset=14 (local.get $from)) (v128.load offset=39 (local.get $from))))
          (v128.xor (v128.load offset=54 (local.get $from)) (v128.load offset=144 (local.get $from)))))
      (local.set $from (i32.add (local.get $from) (i32.const 16)))
      (br_if $step (i32.lt_u (local.tee $to (i32.add (local.get $to) (i32.const 16))) (local.get $end)))))

  ;; Byte i of a step is looked up in table 15 - i.
  (func $slice (param $crc i32) (param $at i32) (param $end i32) (result i32)
    (local $stop i32) (local $a i32) (local $b i32) (local $c i32) (local $d i32)
    ;; Last address at which a full 16-byte step fits.
    (local.set $stop (i32.sub (local.get $end) (i32.const 16)))
    (block $tail
      (loop $step
        (br_if $tail (i32.gt_s (local.get $at) (local.get $stop)))
        (local.set $a (i32.xor (local.get $crc) (i32.load (local.get $at))))
        (local.set $b (i32.load offset=4 (local.get $at)))
        (local.set $c (i32.load offset=8 (local.get $at)))
        (local.set $d (i32.load offset=12 (local.get $at)))
        (local.set $crc
          (i32.xor
            (i32.xor
              (i32.xor
                (i32.xor
                  (i32.load offset=15360 (i32.and (i32.shl (local.get $a) (i32.const 2)) (i32.const 1020)))
                  (i32.load offset=14336 (i32.and (i32.shr_u (local.get $a) (i32.const 6)) (i32.const 1020))))
                (i32.xor
                  (i32.load offset=13312 (i32.and (i32.shr_u (local.get $a) (i32.const 14)) (i32.const 1020)))
                  (i32.load offset=12288 (i32.and (i32.shr_u (local.get $a) (i32.const 22)) (i32.const 1020)))))
              (i32.xor
                (i32.xor
                  (i32.load offset=11264 (i32.and (i32.shl (local.get $b) (i32.const 2)) (i32.const 1020)))
                  (i32.load offset=10240 (i32.and (i32.shr_u (local.get $b) (i32.const 6)) (i32.const 1020))))
                (i32.xor
                  (i32.load offset=9216 (i32.and (i32.shr_u (local.get $b) (i32.const 14)) (i32.const 1020)))
                  (i32.load offset=8192 (i32.and (i32.shr_u (local.get $b) (i32.const 22)) (i32.const 1020))))))
            (i32.xor
              (i32.xor
                (i32.xor
                  (i32.load offset=7168 (i32.and (i32.shl (local.get $c) (i32.const 2)) (i32.const 1020)))
                  (i32.load offset=6144 (i32.and (i32.shr_u (local.get $c) (i32.const 6)) (i32.const 1020))))
                (i32.xor
                  (i32.load offset=5120 (i32.and (i32.shr_u (local.get $c) (i32.const 14)) (i32.const 1020)))
                  (i32.load offset=4096 (i32.and (i32.shr_u (local.get $c) (i32.const 22)) (i32.const 1020)))))
              (i32.xor
                (i32.xor
                  (i32.load offset=3072 (i32.and (i32.shl (local.get $d) (i32.const 2)) (i32.const 1020)))
                  (i32.load offset=2048 (i32.and (i32.shr_u (local.get $d) (i32.const 6)) (i32.const 1020))))
                (i32.xor
                  (i32.load offset=1024 (i32.and (i32.shr_u (local.get $d) (i32.const 14)) (i32.const 1020)))
                  (i32.load (i32.and (i32.shr_u (local.get $d) (i32.const 22)) (i32.const 1020))))))))
        (local.set $at (i32.add (local.get $at) (i32.const 16)))
        (br $step)))
    (block $done
      (loop $byte
        (br_if $done (i32.ge_s (local.get $at) (local.get $end)))
        (local.set $crc
          (i32.xor
            (i32.shr_u (local.get $crc) (i32.const 8))
            (i32.load (i32.shl (i32.and (i32.xor (local.get $crc) (i32.load8_u (local.get $at))) (i32.const 255)) (i32.const 2)))))
        (local.set $at (i32.add (local.get $at) (i32.const 1)))
        (br $byte)))
    (local.get $crc)))
